package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"
)

// program runs a scrip binary without inherited SCRIP_ settings.
type program struct {
	path string
	env  []string // on top of the process's own, without Scrip's settings
}

const commandTimeout = time.Minute

// call runs a command to its end.
func (p *program) call(args ...string) (stdout, stderr string, exit int, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), commandTimeout)
	defer cancel()
	cmd := p.command(ctx, args...)
	var out, log bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &log
	err = cmd.Run()
	if ended := (*exec.ExitError)(nil); errors.As(err, &ended) && ended.Exited() {
		err = nil
	}
	return out.String(), log.String(), cmd.ProcessState.ExitCode(), err
}

func (p *program) command(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, p.path, args...)
	for _, v := range os.Environ() {
		if !strings.HasPrefix(v, "SCRIP_") && !strings.HasPrefix(v, "COLUMNS=") {
			cmd.Env = append(cmd.Env, v)
		}
	}
	cmd.Env = append(append(cmd.Env, "COLUMNS=1000"), p.env...)
	return cmd
}

func (p *program) help(command ...string) (string, error) {
	text, stderr, exit, err := p.call(append(command, "--help")...)
	if err != nil || exit != 0 {
		return "", fmt.Errorf("scrip %s --help: exit %d, %w: %s", strings.Join(command, " "), exit, err, stderr)
	}
	return text, nil
}

// settings returns the settings of the server with their defaults.
func (p *program) settings(out facts) error {
	text, stderr, exit, err := p.call("config", "show", "--effective", "-o", "json")
	if err != nil || exit != 0 {
		return fmt.Errorf("scrip config show: exit %d, %w: %s", exit, err, stderr)
	}
	var all []struct{ Name, Value string }
	if err := json.Unmarshal([]byte(text), &all); err != nil {
		return err
	}
	for _, s := range all {
		out["setting "+s.Name] = s.Value
	}
	return nil
}
