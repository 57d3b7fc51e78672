package cli

import (
	"os"
	"os/signal"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"
)

// terminal returns both ends of a new one.
func terminal(t *testing.T) (screen, program *os.File) {
	t.Helper()
	screen, err := os.OpenFile("/dev/ptmx", os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	if err := unix.IoctlSetPointerInt(int(screen.Fd()), unix.TIOCSPTLCK, 0); err != nil {
		t.Fatal(err)
	}
	n, err := unix.IoctlGetInt(int(screen.Fd()), unix.TIOCGPTN)
	if err != nil {
		t.Fatal(err)
	}
	program, err = os.OpenFile("/dev/pts/"+strconv.Itoa(n), os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	return screen, program
}

// Without it: a server lives on, seen by nobody, when the window that it was started in is closed.
func TestServerExitsWithTerminal(t *testing.T) {
	t.Parallel()

	// Under nohup, the server would inherit an ignored SIGHUP. It does not inherit a handler.
	hangups := make(chan os.Signal, 1)
	signal.Notify(hangups, syscall.SIGHUP)
	defer signal.Stop(hangups)

	screen, in := terminal(t)
	p := startWith(t, func(p *process) {
		p.cmd.Stdin = in
		p.cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	}, nil, "serve", "--data", filepath.Join(t.TempDir(), "data"), "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0")
	if err := in.Close(); err != nil {
		t.Fatal(err)
	}
	_, at := p.err.await(t, 0, `"msg":"serving"`)
	p.signal(t, syscall.SIGHUP) // from somebody, while the terminal is open
	_, at = p.err.await(t, at, "configuration reloaded")
	if err := screen.Close(); err != nil {
		t.Fatal(err)
	}
	p.err.await(t, at, `"msg":"stopped"`)
	if code := p.end(t); code != exitOK {
		t.Errorf("exit %d, %s", code, p.err.String())
	}
}

func TestRehearsalDeletesItsCopyWhenTheTerminalCloses(t *testing.T) {
	t.Parallel()

	hangups := make(chan os.Signal, 1) // see TestServerExitsWithTerminal
	signal.Notify(hangups, syscall.SIGHUP)
	defer signal.Stop(hangups)

	s := &connectedShop{t: t, data: filepath.Join(t.TempDir(), "data")}
	server := s.serve()
	s.createSale()
	s.stop(server)

	args := []string{"bench", "rehearse", "--from", s.data, "--campaign", "Noon", "--people", "600", "--within", "1h",
		"--dir", t.TempDir(), "--html", filepath.Join(t.TempDir(), "page.html")}

	screen, in := terminal(t)
	p := startWith(t, func(p *process) {
		p.cmd.Stdin = in
		p.cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	}, nil, args...)
	s.check(in.Close())

	p.err.await(t, 0, "reading")
	s.check(screen.Close())
	p.end(t)

	empty(t, args)
}
