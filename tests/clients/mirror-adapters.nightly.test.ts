import { pytestDjango, rspecRails } from "../../scripts/install/test-programs.ts";
import { python, testMirrorScans } from "./mirror-scan.ts";

testMirrorScans([
  ["pytest", "django", `${python} -m pytest -p no:cacheprovider likes/tests.py`, pytestDjango],
  ["RSpec", "rails", "/usr/bin/ruby likes_spec.rb", rspecRails],
]);
