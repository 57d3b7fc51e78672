//go:build system || nemesis

package test

import (
	"encoding/json"
	"errors"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"time"
)

// callOps sends a request to the ops port with the token of the data directory. A node that is
// starting for the first time has stored none yet.
func callOps(dir, method, url string, timeout time.Duration) (*http.Response, error) {
	var stored struct {
		OpsToken string `json:"ops_token"`
	}
	text, err := os.ReadFile(filepath.Join(dir, "credentials.json"))
	if err == nil {
		err = json.Unmarshal(text, &stored)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}

	req, err := http.NewRequest(method, url, nil)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Authorization", "Bearer "+stored.OpsToken)

	return (&http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: timeout}).Do(req)
}
