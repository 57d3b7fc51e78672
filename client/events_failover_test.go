package client

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestFollowFailsOver(t *testing.T) {
	t.Parallel()
	for name, fail := range map[string]func(http.ResponseWriter){
		"killed":      func(http.ResponseWriter) { panic(http.ErrAbortHandler) },
		"draining":    func(w http.ResponseWriter) { refuse(w, wire.KeyDraining) },
		"no progress": func(http.ResponseWriter) {},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()

			var connections atomic.Int32
			first := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				switch connections.Add(1) {
				case 1:
					_, _ = io.WriteString(w, eventText("c1"))
				case 5: // the client stays with this node
					cancel()
				default:
					fail(w)
				}
			}))
			defer first.Close()
			second := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				_, _ = io.WriteString(w, eventText("after-"+r.Header.Get("Last-Event-ID")))
			}))
			defer second.Close()

			c, err := New(Config{URL: first.URL + "," + second.URL, Retry: quick()})
			if err != nil {
				t.Fatal(err)
			}
			defer c.Close()

			var last string
			errEnough := errors.New("enough")
			err = c.Follow(ctx, EventQuery{}, func(e wire.Event) error {
				last = e.Cursor
				if last == "c1" {
					return nil
				}
				return errEnough
			})
			if !errors.Is(err, errEnough) || last != "after-c1" {
				t.Errorf("last cursor = %q, error %v; want after-c1", last, err)
			}
		})
	}
}
