package server

import (
	"testing"
)

// Without it a mail relay hears the name of a pod, and refuses every mail.
func TestMailServersAreGreetedWithThePublicName(t *testing.T) {
	f := func(url, want string) {
		t.Helper()
		if got := ehloName(url); got != want {
			t.Errorf("%s: %q, want %q", url, got, want)
		}
	}
	f("https://codes.shop.example:8443/scrip", "codes.shop.example")
	f("http://192.0.2.7:8080", "[192.0.2.7]")
	f("http://[2001:db8::7]", "[IPv6:2001:db8::7]")
	f("", "")
}
