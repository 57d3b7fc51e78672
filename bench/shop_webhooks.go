package bench

import (
	"cmp"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

const webhookBytesMax = 1 << 20

// webhookReceiver counts the events that it receives. Delivery is at least once, so it ignores repeated IDs.
type webhookReceiver struct {
	url    string
	server http.Server
	served chan error

	mu     sync.Mutex
	events map[uint64]struct{} // hashes of IDs
	newest wire.Time
}

// listenForWebhooks starts a receiver on addr, or on any loopback port if that is empty.
func listenForWebhooks(addr string) (*webhookReceiver, error) {
	listener, err := net.Listen("tcp", cmp.Or(addr, "127.0.0.1:0"))
	if err != nil {
		return nil, fmt.Errorf("webhook address: %w", err)
	}

	path := "/" + rand.Text()
	r := &webhookReceiver{url: "http://" + listener.Addr().String() + path, served: make(chan error, 1), events: map[uint64]struct{}{}}

	routes := http.NewServeMux()
	routes.HandleFunc("POST "+path, r.receive)
	r.server.Handler, r.server.ReadTimeout = routes, settleTimeout

	go func() { r.served <- r.server.Serve(listener) }()

	return r, nil
}

func (r *webhookReceiver) receive(w http.ResponseWriter, req *http.Request) {
	var event struct {
		ID        string    `json:"id"`
		CreatedAt wire.Time `json:"created_at"`
	}
	if err := json.NewDecoder(http.MaxBytesReader(w, req.Body, webhookBytesMax)).Decode(&event); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}

	select {
	case <-time.After(shopload.WebhookLatency):
	case <-req.Context().Done():
		return
	}

	r.mu.Lock()
	defer r.mu.Unlock()

	r.events[hashText(event.ID)] = struct{}{}
	r.newest = max(r.newest, event.CreatedAt)
}

// received returns the number of events, and the time of the newest.
func (r *webhookReceiver) received() (events int64, newest wire.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()

	return int64(len(r.events)), r.newest
}

func (r *webhookReceiver) close() error {
	err := r.server.Close()

	if ended := <-r.served; !errors.Is(ended, http.ErrServerClosed) {
		return errors.Join(err, ended)
	}

	return err
}
