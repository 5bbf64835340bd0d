# Tests every change, publishes main to GitHub Pages, and attaches the site's ZIP and the executable to each tag's
# release. In the repository's settings, the source of Pages must be "GitHub Actions".
name: Site

on:
  push:
  pull_request:

permissions:
  contents: read

# A newer push replaces a run, except on main, where a deployment may be under way.
concurrency:
  group: site-${{ github.ref }}
  cancel-in-progress: ${{ github.ref != 'refs/heads/main' }}

env:
  RUST: 1.100.1

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The latest commits decide which lessons are tested in full.
          fetch-depth: 21
      # A newer clippy has new warnings, and those fail the tests.
      - run: rustup toolchain install "$RUST" --profile minimal --component clippy,rustfmt && rustup default "$RUST"
      - uses: Swatinem/rust-cache@v2
        with:
          cache-directories: ~/.cache/netsplit/tools
      - name: Name the Chrome that the runner's chromedriver fits
        run: echo "CHROME=$(command -v google-chrome)" >> "$GITHUB_ENV"
      - run: .ci/run

  publish:
    if: github.event_name == 'push' && github.ref == 'refs/heads/main'
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
      id-token: write
      pages: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUST" --profile minimal --component clippy,rustfmt && rustup default "$RUST"
      - uses: Swatinem/rust-cache@v2
        with:
          cache-directories: ~/.cache/netsplit/tools
      - name: Name the Chrome that the runner's chromedriver fits
        run: echo "CHROME=$(command -v google-chrome)" >> "$GITHUB_ENV"
      - id: pages
        uses: actions/configure-pages@v6
      - run: cargo xtask build --public-url "$PAGES_URL/"
        env:
          PAGES_URL: ${{ steps.pages.outputs.base_url }}
          NETSPLIT_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v5

  release:
    if: github.event_name == 'push' && github.ref_type == 'tag'
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: rustup toolchain install "$RUST" --profile minimal --component clippy,rustfmt && rustup default "$RUST"
      - uses: Swatinem/rust-cache@v2
        with:
          cache-directories: ~/.cache/netsplit/tools
      - name: Name the Chrome that the runner's chromedriver fits
        run: echo "CHROME=$(command -v google-chrome)" >> "$GITHUB_ENV"
      - run: cargo xtask package
        env:
          NETSPLIT_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
      - name: Check that the executable needs no newer glibc than docs/hosting.md says
        run: |
          stated=$(grep -om1 'glibc [0-9]*\.[0-9]*' docs/hosting.md | cut -d' ' -f2)
          needed=$(readelf --version-info --wide target/release-files/netsplit | grep -oP 'Name: GLIBC_\K[0-9.]+' | sort -V | tail -n1)
          echo "The executable needs glibc $needed, and the manual says $stated."
          test -n "$needed" && printf '%s\n' "$needed" "$stated" | sort -V --check=quiet
      # A published release may be immutable. Given the files, `create` uploads them before it publishes.
      - name: Attach the files to the tag's release
        run: |
          files=(target/release-files/netsplit-site.zip target/release-files/netsplit)
          if gh release view "$GITHUB_REF_NAME"; then
            gh release upload "$GITHUB_REF_NAME" --clobber "${files[@]}"
          else
            gh release create "$GITHUB_REF_NAME" --verify-tag --notes "See CHANGELOG.md." "${files[@]}"
          fi
        env:
          GH_TOKEN: ${{ github.token }}
