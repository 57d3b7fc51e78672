package server

import (
	"io"
	"log/slog"
)

// NewLogger writes JSON for machines and text for a terminal. The level may change later.
func NewLogger(out io.Writer, s *Settings, level *slog.LevelVar, terminal bool) *slog.Logger {
	level.Set(s.logLevel())
	options := &slog.HandlerOptions{Level: level}
	if s.LogFormat == "text" || s.LogFormat == "auto" && terminal {
		return slog.New(slog.NewTextHandler(out, options))
	}
	return slog.New(slog.NewJSONHandler(out, options))
}

func (s *Settings) logLevel() (level slog.Level) {
	if err := level.UnmarshalText([]byte(s.LogLevel)); err != nil {
		return slog.LevelInfo // unreachable: kong validates the enum
	}
	return level
}
