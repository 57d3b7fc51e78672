package answers

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"reflect"
	"slices"
	"strings"
)

// Exchange is a recorded request and its response.
type Exchange struct {
	Method string          `json:"method"`
	Path   string          `json:"path"`
	Key    string          `json:"key,omitempty"` // Idempotency-Key
	Body   json.RawMessage `json:"body,omitempty"`
	Status int             `json:"status"`
	Answer json.RawMessage `json:"answer,omitempty"`
}

// IsCSV reports whether the request uploads a file. Such an exchange can be sent, but not stored.
func (q *Exchange) IsCSV() bool { return strings.HasSuffix(q.Path, "/importCSV") }

const gzipSuffix = ".gz"

// Read loads exchanges from a JSON Lines file.
func Read(file string) (all []Exchange, err error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var lines io.Reader = bytes.NewReader(text)
	if strings.HasSuffix(file, gzipSuffix) {
		if lines, err = gzip.NewReader(lines); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
	}
	for in := json.NewDecoder(lines); in.More(); {
		var q Exchange
		if err := in.Decode(&q); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		all = append(all, q)
	}
	return all, nil
}

// Write stores exchanges as JSON Lines, compressed if the name ends in .gz.
func Write(file string, all []Exchange) error {
	var text bytes.Buffer
	for i := range all {
		line, err := json.Marshal(&all[i])
		if err != nil {
			return err
		}
		text.Write(append(line, '\n'))
	}
	if !strings.HasSuffix(file, gzipSuffix) {
		return os.WriteFile(file, text.Bytes(), 0o644)
	}
	var small bytes.Buffer
	out, err := gzip.NewWriterLevel(&small, gzip.BestCompression)
	if err != nil {
		return err
	}
	if _, err := text.WriteTo(out); err != nil {
		return err
	}
	if err := out.Close(); err != nil {
		return err
	}
	return os.WriteFile(file, small.Bytes(), 0o644)
}

// Server holds the address and API key of the server under test.
type Server struct {
	URL, AppID, AppToken string
	HTTP                 *http.Client
}

// Send sends q's request and returns a copy with the new response.
func (s *Server) Send(ctx context.Context, q *Exchange) (*Exchange, error) {
	req, err := http.NewRequestWithContext(ctx, q.Method, s.URL+q.Path, bytes.NewReader(q.Body))
	if err != nil {
		return nil, err
	}
	req.Header.Set("X-App-Id", s.AppID)
	req.Header.Set("X-App-Token", s.AppToken)
	req.Header.Set("Content-Type", "application/json")
	if q.IsCSV() {
		req.Header.Set("Content-Type", "text/csv")
	}
	if q.Key != "" {
		req.Header.Set("Idempotency-Key", q.Key)
	}
	res, err := s.HTTP.Do(req)
	if err != nil {
		return nil, err
	}
	defer func() { _ = res.Body.Close() }() // ReadAll reports any error
	now := *q
	now.Status = res.StatusCode
	now.Answer, err = io.ReadAll(res.Body)
	return &now, err
}

// Diff returns the JSON paths of values in previous that are missing or changed in q.
func (q *Exchange) Diff(previous *Exchange) []string {
	if q.Status != previous.Status {
		return []string{"status"}
	}
	if len(previous.Answer) == 0 {
		return nil
	}
	var now, then any
	if json.Unmarshal(q.Answer, &now) != nil || json.Unmarshal(previous.Answer, &then) != nil {
		return []string{"no JSON"}
	}
	return missing(nil, "", then, now)
}

func missing(found []string, path string, then, now any) []string {
	switch t := then.(type) {
	case map[string]any:
		n, ok := now.(map[string]any)
		if !ok {
			return append(found, path)
		}
		for _, name := range slices.Sorted(maps.Keys(t)) {
			if _, ok := n[name]; !ok && t[name] != nil {
				found = append(found, path+"."+name+" is gone")
				continue
			}
			found = missing(found, path+"."+name, t[name], n[name])
		}
		return found
	case []any:
		n, ok := now.([]any)
		if !ok || len(n) != len(t) {
			return append(found, path+" length")
		}
		for i := range t {
			found = missing(found, fmt.Sprintf("%s[%d]", path, i), t[i], n[i])
		}
		return found
	}
	if !reflect.DeepEqual(then, now) {
		return append(found, path)
	}
	return found
}

var volatileFields = []string{"as_of", "request_id", "next_cursor", "cursor", "message", "details", "warning", "processing_time"}

// Normalize removes volatile fields, and those whose name or value drop matches, from a response.
func Normalize(response []byte, drop func(value any) bool) (json.RawMessage, error) {
	if len(response) == 0 {
		return nil, nil
	}
	var v any
	if err := json.Unmarshal(response, &v); err != nil {
		return nil, fmt.Errorf("%w: %s", err, response)
	}
	clean(v, drop)
	return json.Marshal(v)
}

func clean(v any, drop func(any) bool) {
	switch v := v.(type) {
	case map[string]any:
		for name, member := range v {
			list, _ := member.([]any)
			hasDroppedValue := drop(member) || slices.ContainsFunc(list, drop)

			if slices.Contains(volatileFields, name) || drop(name) || hasDroppedValue {
				delete(v, name)
				continue
			}
			clean(member, drop)
		}
	case []any:
		for _, element := range v {
			clean(element, drop)
		}
	}
}
