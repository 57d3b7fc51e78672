// Package oidctest provides a loopback OpenID Connect provider for tests. It supports one client,
// requires PKCE, and signs in any user without a password.
package oidctest
