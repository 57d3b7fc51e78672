package network

import (
	"context"
	"testing"
)

func TestDeprecatedKnock(t *testing.T) {
	t.Parallel()
	echo := func(_ context.Context, _ Caller, request []byte) ([]byte, error) { return request, nil }
	server := open(t, "cluster", "a", TCPConfig{Knocked: echo})
	client := open(t, "cluster", "b", TCPConfig{})
	peer, response, err := client.Knock(t.Context(), server.Address(), []byte("ping"))
	if err != nil || peer.Node != "a" || string(response) != "ping" {
		t.Errorf("Knock = %+v, %q, %v", peer, response, err)
	}
}
