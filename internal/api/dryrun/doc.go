// Package dryrun recognizes requests for a dry run, so that a write never ignores one.
package dryrun
