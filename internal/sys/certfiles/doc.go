// Package certfiles loads TLS key pairs and CA certificates and reloads them on change. Invalid or
// partially written files never replace a valid certificate.
package certfiles
