// Package reports serves reads that span subjects: reports, the campaign overview, preflight
// checks, search, redemption and decline lists, the audit log and event payloads.
package reports
