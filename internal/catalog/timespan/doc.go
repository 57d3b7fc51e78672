// Package timespan computes with the validity intervals of offers. It reads no clock, so the catalog can use it
// while it applies a command.
package timespan
