package main

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
)

// facts describes an API as lines of "key" or "key = value".
//
// Later releases must preserve each fact. A key of the form "limit SUBJECT: WHAT" is a constraint,
// which may be relaxed or removed but not added to an existing subject.
type facts map[string]string

const limit = "limit "

func (f facts) add(format string, args ...any) { f[fmt.Sprintf(format, args...)] = "" }

// addConstraint records a constraint on the fact with key subject.
func (f facts) addConstraint(subject, constraint string, value any) {
	f[limit+subject+": "+constraint] = fmt.Sprint(value)
}

// finding is a breaking change. Its key identifies it in allowed.txt.
type finding struct{ key, text string }

// compare returns the breaking changes between two sets of facts.
func compare(was, now facts) (found []finding) {
	for _, key := range slices.Sorted(maps.Keys(was)) {
		if strings.HasPrefix(key, limit) {
			continue
		}
		value, ok := now[key]
		switch {
		case !ok:
			found = append(found, finding{key, "is gone"})
		case !isCompatible(key, was[key], value):
			found = append(found, finding{key, fmt.Sprintf("was %q, is %q", was[key], value)})
		}
	}
	for _, key := range slices.Sorted(maps.Keys(now)) {
		subject, _, ok := strings.Cut(strings.TrimPrefix(key, limit), ": ")
		if !ok || !strings.HasPrefix(key, limit) {
			continue
		}
		if _, known := was[subject]; !known {
			continue
		}
		before, had := was[key]
		switch {
		case !had:
			found = append(found, finding{key, "is new: what was right without it is refused, or read wrongly"})
		case tighter(key, before, now[key]):
			found = append(found, finding{key, fmt.Sprintf("was %s, is %s", before, now[key])})
		}
	}
	return found
}

// isCompatible allows request fields to gain types and response fields to lose them. Other values must be
// equal.
func isCompatible(key, was, is string) bool {
	before, after := strings.Split(was, "|"), strings.Split(is, "|")
	switch {
	case strings.HasPrefix(key, "request field "):
		return containsAll(after, before)
	case strings.HasPrefix(key, "response field "):
		return containsAll(before, after)
	}
	return was == is
}

func containsAll(all, some []string) bool {
	return !slices.ContainsFunc(some, func(element string) bool { return !slices.Contains(all, element) })
}

// tighter reports whether a limit allows less than it did.
func tighter(key, before, after string) bool {
	was, err1 := strconv.ParseFloat(before, 64)
	is, err2 := strconv.ParseFloat(after, 64)
	switch {
	case err1 != nil || err2 != nil:
		return before != after
	case strings.Contains(key, ": min"):
		return is > was
	}
	return is < was
}

// readFacts reads a gzipped facts file.
func readFacts(file string) (facts, error) {
	in, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer func() { _ = in.Close() }() // it was only read
	text, err := gzip.NewReader(in)
	if err != nil {
		return nil, err
	}
	f := facts{}
	lines := bufio.NewScanner(text)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		key, value, _ := strings.Cut(lines.Text(), " = ")
		f[key] = value
	}
	return f, lines.Err()
}

func (f facts) write(file string) error {
	var packed bytes.Buffer
	out, err := gzip.NewWriterLevel(&packed, gzip.BestCompression)
	if err != nil {
		return err
	}
	for _, key := range slices.Sorted(maps.Keys(f)) {
		line := key
		if f[key] != "" {
			line += " = " + f[key]
		}
		if _, err := fmt.Fprintln(out, line); err != nil {
			return err
		}
	}
	if err := out.Close(); err != nil {
		return err
	}
	return os.WriteFile(file, packed.Bytes(), 0o644)
}
