// Package queries holds the filters and pages of lists and reports. The HTTP server parses them, and the
// engine's services apply them.
package queries
