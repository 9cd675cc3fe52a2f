# One pull request a week for each group. One that updates a bundled package needs a commit of what `npm run bundle` makes of it.
version: 2
updates:
  - package-ecosystem: github-actions # pinned by commit; Dependabot updates the version beside it too
    directories: ['/', '/actions/*', '/workflows']
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      actions:
        patterns: ['*']
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      aws:
        patterns: ['@aws-sdk/*', '@smithy/*']
      packages:
        patterns: ['*']
        exclude-patterns: ['@aws-sdk/*', '@smithy/*']
    ignore:
      # The types are those of the Node.js that runs actions.
      - dependency-name: '@types/node'
        update-types: ['version-update:semver-major']
  - package-ecosystem: docker
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
