package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"time"
)

// test identifies a top-level test function.
type test struct{ Package, Name string }

// flaky is a test that failed and then passed on its own.
type flaky struct {
	test
	Took time.Duration
}

// readFlaky returns the tests that appendFlaky recorded in file.
func readFlaky(file string) (all []flaky, err error) {
	if file == "" {
		return nil, nil
	}
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	for line := range bytes.Lines(text) {
		var entry flaky
		if err := json.Unmarshal(line, &entry); err != nil {
			return nil, err
		}
		all = append(all, entry)
	}
	return all, nil
}

// appendFlaky adds one line to file, which concurrent runs may share.
func appendFlaky(file string, entry flaky) error {
	if file == "" {
		return nil
	}
	f, err := os.OpenFile(file, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	return errors.Join(json.NewEncoder(f).Encode(entry), f.Close())
}
