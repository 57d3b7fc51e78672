// Package postgrestest runs Debian's PostgreSQL for tests, on loopback and in a temporary
// directory.
package postgrestest
