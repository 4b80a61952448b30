version: 2
updates:
  - package-ecosystem: npm
    # Both packages must name the same versions of their dependencies.
    directories: [/, /packages/kernel]
    schedule:
      interval: monthly
    # A compromised release is usually withdrawn within days. Security updates do not wait.
    cooldown:
      default-days: 7
    groups:
      # esbuild refuses to run with a binary of another version.
      esbuild:
        patterns: [esbuild, "@esbuild/*"]
      compatible:
        update-types: [minor, patch]
    ignore:
      # The types describe the oldest Node that our programs run on.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
