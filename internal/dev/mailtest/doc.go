// Package mailtest provides a loopback SMTP server that records messages for tests.
package mailtest
