# Publishes the course as a static site on GitHub Pages: by hand, and whenever `main` changes.
# Before the first time, choose "GitHub Actions" as the source in the repository's settings, under "Pages".
name: Publish the course

on:
  workflow_dispatch:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  build:
    # A push to a copy that nobody publishes does nothing.
    if: github.event_name == 'workflow_dispatch' || github.event.repository.has_pages
    permissions:
      contents: read
      pages: read
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          # Where somebody has committed a solution over a stub, the build finds the stub in the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/configure-pages@v6
        id: pages
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - name: Build the site, with course.yaml if there is one
        run: |
          npx --no -- paxoslab site --out _site --base "$BASE" --source "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
        env:
          BASE: ${{ steps.pages.outputs.base_url }}/
      - name: Open it in a browser and run a cell
        run: |
          # A clone has Playwright already, but a project that depends on paxoslab does not.
          [ -d node_modules/playwright-core ] || npm install --no-save --ignore-scripts playwright-core@1
          node node_modules/paxoslab/dev/try-site.js _site "$BASE"
        env:
          BASE: ${{ steps.pages.outputs.base_url }}/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: _site

  deploy:
    needs: build
    permissions:
      pages: write
      id-token: write
    runs-on: ubuntu-latest
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/deploy-pages@v5
        id: deployment
