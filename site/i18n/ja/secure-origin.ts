import type { SecureOriginMessages } from "../en/secure-origin.ts";

export const messages: SecureOriginMessages = {
  insecure:
    "このページは暗号化されていないhttpで配信されているため、コピー、ダイジェストの計算、データベースの起動をブラウザーが許可しません。httpsかlocalhostで開いてください。",
};
