package server

import (
	"bufio"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"testing"
	"time"
)

// Without this a load balancer sends customers to a port that nobody answers yet.
func TestReadyOnceTheAPIResponds(t *testing.T) {
	s := &server{log: slog.New(slog.DiscardHandler), failed: make(chan error, 2),
		settings: &Settings{Data: t.TempDir() + "/data", Currency: "USD", HTTPAddr: "127.0.0.1:0", OpsAddr: "127.0.0.1:0", ShutdownTimeout: time.Minute}}
	defer func() {
		if err := s.close(); err != nil {
			t.Error(err)
		}
	}()
	if err := s.open(t.Context()); err != nil {
		t.Fatal(err)
	}
	ready := func() int {
		res, err := http.Get("http://" + s.opsLn.Addr().String() + "/readyz")
		if err != nil {
			t.Fatal(err)
		}
		_ = res.Body.Close()
		return res.StatusCode
	}
	if status := ready(); status != http.StatusServiceUnavailable {
		t.Errorf("before the API is served, /readyz is %d", status)
	}
	if err := s.start(); err != nil || ready() != http.StatusOK {
		t.Error("/readyz does not say that the API answers")
	}
}

// Without it: a script that waits for /livez, and then asks a server that is alone, finds nobody there.
func TestARequestWaitsForAServerThatStarts(t *testing.T) {
	t.Parallel()
	s := &server{settings: &Settings{HTTPAddr: "127.0.0.1:0", OpsAddr: "127.0.0.1:0"}, log: silent}
	if err := s.listenFirst(); err != nil {
		t.Fatal(err)
	}
	defer s.opsLn.Close()
	conn, err := net.Dial("tcp", s.apiLn.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if _, err := io.WriteString(conn, "GET / HTTP/1.1\r\nHost: scrip\r\n\r\n"); err != nil {
		t.Fatal(err)
	}
	if err := s.stopEarly(); err != nil { // the start is over
		t.Fatal(err)
	}
	api := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusOK) })}
	ended := make(chan error, 1)
	go func() { ended <- api.Serve(s.apiLn) }()
	resp, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		t.Errorf("who asked during the start is told %s", resp.Status)
	}
	if err := errors.Join(api.Close(), <-ended); !errors.Is(err, http.ErrServerClosed) {
		t.Error(err)
	}
}
