# rke2-action as a command, for any CI that runs containers:
#   docker run --rm -e AWS_REGION -e AWS_ACCESS_KEY_ID -e AWS_SECRET_ACCESS_KEY -e AWS_SESSION_TOKEN ghcr.io/org/rke2-action:1 --help
# The npm package of the release, installed. It is the same on every processor, so it is installed once, on that of the builder.
FROM --platform=$BUILDPLATFORM node:26-slim AS package
WORKDIR /rke2-action
COPY . .
RUN npm pack && npm install --global --offline --prefix=/installed ./rke2-action-*.tgz

FROM node:26-slim
COPY --from=package /installed /usr/local
USER node
WORKDIR /home/node
ENTRYPOINT ["rke2-action"]
