# Sets up your shell for the manual's examples. Source it in the directory that contains ./data:
#
#     . docs/api.sh
#
# It exports the server address and first API key. For another server, export these variables yourself.
if [ -r data/credentials.json ]; then
  export SCRIP_SERVER="$(sed -n 's/.*"url": *"\([^"]*\)".*/\1/p' data/credentials.json)"
  export SCRIP_APP_ID="$(sed -n 's/.*"app_id": *"\([^"]*\)".*/\1/p' data/credentials.json)"
  export SCRIP_APP_TOKEN="$(sed -n 's/.*"app_token": *"\([^"]*\)".*/\1/p' data/credentials.json)"
fi

# api PATH [CURL OPTIONS] calls the API, such as api /v1/vouchers/HELLO --json '{"active": false}'. It needs curl 7.82.
api() {
  curl -gsSw '\n' --fail-with-body -H "X-App-Id: $SCRIP_APP_ID" -H "X-App-Token: $SCRIP_APP_TOKEN" "$SCRIP_SERVER$@"
}
