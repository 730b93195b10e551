import { test } from "vitest";
import { type Benchmark, expectRecorded } from "./toolchains.testing.ts";

// The toolchains that CI does not install.

test.each<Benchmark>([
  {
    script: "cargo run",
    files: {
      "Cargo.toml": '[package]\nname = "bench"\nversion = "0.1.0"\n',
      "build.rs": "fn main() {}",
      "src/main.rs": 'fn main() { println!("12"); }',
      ".gitignore": "target\n",
    },
    tools: ["cargo"],
    says: "warning: cargo looks at .git",
  },
  {
    script: "go run . 2>&1",
    files: {
      "go.mod": "module bench\n\ngo 1.18\n",
      "main.go": "package main\nfunc main() { println(12) }",
    },
    tools: ["go"],
    says: "~/.cache",
  },
  {
    script: "javac Bench.java && java Bench",
    files: {
      "Bench.java":
        "class Bench { public static void main(String[] a) { System.out.println(12); } }",
      ".gitignore": "*.class\n",
    },
    tools: ["javac", "java"],
    says: "Bench.class",
  },
])(
  "$script is recorded beside settings and warm caches, with its tools and without build products",
  expectRecorded,
);
