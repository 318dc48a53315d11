name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  # Apart from the job that publishes, so that no test runs with the right to write.
  test:
    uses: ./.github/workflows/ci.yml

  publish:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/java
      - name: Name the release
        run: |
          {
            echo "VERSION=${GITHUB_REF_NAME#v}"
            echo "IMAGE=ghcr.io/${GITHUB_REPOSITORY,,}"
            echo "CHARTS=oci://ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts"
            echo "DIST=$RUNNER_TEMP/dist"
          } >>"$GITHUB_ENV"
      - name: Pack the archives and the chart
        run: |
          bin/package-for-hosts --release "$DIST"
          tools/package-chart "$DIST" "$IMAGE" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/docs"
          cd "$DIST"
          # This fails if the tag is not the version of pom.xml and of the chart.
          ls "logdiff-$VERSION.tar.gz" "logdiff-$VERSION.tgz"
          tar -C "$RUNNER_TEMP" -xzf "logdiff-$VERSION.tar.gz"
          "$RUNNER_TEMP/logdiff-$VERSION/bin/logdiff" --version | grep -F "logdiff $VERSION ("
          sha256sum "logdiff-$VERSION.tgz" alerts.yaml dashboard.json >>SHA256SUMS
      - name: Build the image, and run both programs in it
        run: |
          bin/build-image --tar "$RUNNER_TEMP/image.tar" "$DIST/logdiff-$VERSION.tar.gz" "$IMAGE:$VERSION" \
            "-Djib.container.labels=org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          docker load --input "$RUNNER_TEMP/image.tar"
          docker run --rm --read-only --tmpfs /tmp --cap-drop ALL "$IMAGE:$VERSION" \
            /opt/logdiff/samples/captured/lost-tombstone -p foo-0 | grep 'foo-0: INCONSISTENT'
          docker run --rm --read-only --tmpfs /tmp --cap-drop ALL --entrypoint logdiff-repair "$IMAGE:$VERSION" \
            --version | grep -F " $VERSION ("
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          bin/build-image "$DIST/logdiff-$VERSION.tar.gz" "$IMAGE:$VERSION" \
            "-Djib.container.labels=org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          helm push "$DIST/logdiff-$VERSION.tgz" "$CHARTS"
          gh release create "$GITHUB_REF_NAME" "$DIST"/* --verify-tag --title "logdiff $VERSION" \
            --notes "The changes are in CHANGELOG.md. The image is $IMAGE:$VERSION, and the Helm chart is $CHARTS/logdiff."
