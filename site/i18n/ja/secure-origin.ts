import type { SecureOriginMessages } from "../en/secure-origin.ts";

export const messages: SecureOriginMessages = {
  insecure:
    "このページは暗号化されていない http で届きました。その場合、ブラウザーはコピーも、ダイジェストの計算も、データベースを開くことも許しません。https か localhost でなら使えます。",
};
