package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"

	natsserver "github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// queue is an embedded JetStream server with one stream for all events.
type queue struct {
	address string
	server  *natsserver.Server
	conn    *nats.Conn
	reading jetstream.ConsumeContext
}

func startQueue(ctx context.Context, dir string, arrivals chan<- arrival) (q *queue, err error) {
	q = new(queue)
	defer func() {
		if err != nil {
			q.close()
		}
	}()
	q.server, err = natsserver.NewServer(&natsserver.Options{Host: "127.0.0.1", Port: natsserver.RANDOM_PORT, JetStream: true, StoreDir: dir, NoLog: true, NoSigs: true})
	if err != nil {
		return q, err
	}
	q.server.Start()
	if !q.server.ReadyForConnections(startTimeout) {
		return q, errors.New("it does not start")
	}
	q.address = "nats://" + q.server.Addr().String()
	if q.conn, err = nats.Connect(q.address); err != nil {
		return q, err
	}
	js, err := jetstream.New(q.conn)
	if err != nil {
		return q, err
	}
	stream, err := js.CreateStream(ctx, jetstream.StreamConfig{Name: "SCRIP", Subjects: []string{"scrip.>"}})
	if err != nil {
		return q, err
	}
	reader, err := stream.CreateOrUpdateConsumer(ctx, jetstream.ConsumerConfig{Durable: "laptop", AckPolicy: jetstream.AckExplicitPolicy})
	if err != nil {
		return q, err
	}
	q.reading, err = reader.Consume(queueHandler(ctx, arrivals))
	return q, err
}

func (q *queue) close() {
	if q.reading != nil {
		q.reading.Stop()
	}
	if q.conn != nil {
		q.conn.Close()
	}
	if q.server != nil {
		q.server.Shutdown()
		q.server.WaitForShutdown()
	}
}

func startReceiver(ctx context.Context, arrivals chan<- arrival) (*receiver, error) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	r := &receiver{address: "http://" + ln.Addr().String() + "/hooks", server: &http.Server{Handler: webhookHandler(ctx, arrivals), ReadHeaderTimeout: startTimeout}}
	go func() { _ = r.server.Serve(ln) }() // it ends with close
	return r, nil
}

type server struct {
	URL     string `json:"url"`
	Welcome string `json:"welcome"`

	data string
	key  struct {
		AppID    string `json:"app_id"`
		AppToken string `json:"app_token"`
	}
	process *exec.Cmd
	stderr  bytes.Buffer
}

func startScrip(program, data string) (*server, error) {
	s := &server{data: data}
	s.process = exec.Command(program, "serve", "-o", "json", "--data", data, "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0", "--webhook-networks", "127.0.0.0/8")
	s.process.Stderr = &s.stderr
	out, err := s.process.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := s.process.Start(); err != nil {
		return nil, fmt.Errorf("%w: make build makes it", err)
	}
	if err := json.NewDecoder(out).Decode(s); err != nil {
		return nil, fmt.Errorf("scrip does not start: %w\n%s", errors.Join(err, s.stop()), s.stderr.String())
	}
	go func() { _, _ = io.Copy(io.Discard, out) }() // until it ends
	text, err := os.ReadFile(filepath.Join(data, "credentials.json"))
	if err == nil {
		err = json.Unmarshal(text, &s.key)
	}
	if err != nil {
		return nil, errors.Join(err, s.stop())
	}
	return s, nil
}

// stop tolerates a server that already exited on the terminal's interrupt.
func (s *server) stop() error {
	if err := s.process.Process.Signal(os.Interrupt); err != nil && !errors.Is(err, os.ErrProcessDone) {
		return err
	}
	return s.process.Wait()
}

// post calls endpoints that the Go client lacks.
func (s *server) post(ctx context.Context, path string, body any) error {
	text, err := json.Marshal(body)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, s.URL+path, bytes.NewReader(text))
	if err != nil {
		return err
	}
	req.Header = http.Header{"Content-Type": {"application/json"}, "X-App-Id": {s.key.AppID}, "X-App-Token": {s.key.AppToken}}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if respBody, err := io.ReadAll(resp.Body); err != nil || resp.StatusCode != http.StatusOK {
		return errors.Join(err, fmt.Errorf("%s: %s %s", path, resp.Status, respBody))
	}
	return nil
}
