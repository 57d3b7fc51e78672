// Package web embeds the console, the point-of-sale app and the customer portal. They are built
// from the TypeScript in src. The output in dist is committed, so building Scrip needs only Go.
//
//	npm run dev    serves them with live reload against a server on 127.0.0.1:8080
//	npm run build  checks and builds them; make check detects a stale dist
//
// The apps use only the API in docs/openapi.yaml, from which their types are generated, and load
// nothing from other hosts.
package web
