// Package manifesttest checks that a Pebble store survives a power loss while it switches manifests.
package manifesttest
