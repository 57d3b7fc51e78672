package released

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/answers"
	"github.com/scrip-engine/scrip/wire"
)

// step is a line of steps.txt.
type step struct {
	name    string // of its answer
	refused bool
	until   string // what the answer must have before the next step
	answers.Exchange
}

// part is a part of steps.txt.
type part struct {
	name  string
	steps []step
}

var stepLine = regexp.MustCompile(`^(?:(\w+) = )?([!~] )?([A-Z]+) (\S+)(?: key:(\S+))?(?: (.*))?$`)

func readSteps(t *testing.T, name string) (parts []part) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		line = strings.TrimSpace(line)
		if line == "" || line[0] == '#' {
			continue
		}
		if name, ok := strings.CutPrefix(line, "== "); ok {
			parts = append(parts, part{name: name})
			continue
		}
		st, err := readStep(line)
		if err != nil {
			t.Fatal(err)
		}
		p := &parts[len(parts)-1]
		p.steps = append(p.steps, *st)
	}
	return parts
}

func readStep(line string) (*step, error) {
	m := stepLine.FindStringSubmatch(line)
	if m == nil {
		return nil, fmt.Errorf("no step: %s", line)
	}
	st := &step{name: m[1], refused: m[2] == "! ", Exchange: answers.Exchange{Method: m[3], Path: m[4], Key: m[5]}}
	switch {
	case m[2] == "~ ":
		st.until = m[6]
	case st.IsCSV():
		st.Body = []byte(strings.ReplaceAll(m[6], `\n`, "\n"))
	default:
		st.Body = json.RawMessage(m[6])
	}
	return st, nil
}

// story runs steps and knows the answers that have a name.
type story struct {
	*testing.T
	named map[string]any
	said  strings.Builder // all answers
}

var reference = regexp.MustCompile(`\$(\w+)((?:\.\w+)+)`)

func newStory(t *testing.T) *story { return &story{T: t, named: map[string]any{}} }

// resolve puts what earlier answers said into a step.
func (s *story) resolve(text string) string {
	return reference.ReplaceAllStringFunc(text, func(ref string) string {
		m := reference.FindStringSubmatch(ref)
		v := s.named[m[1]]
		for _, name := range strings.Split(m[2], ".")[1:] {
			switch at := v.(type) {
			case map[string]any:
				v = at[name]
			case []any:
				i, err := strconv.Atoi(name)
				if err != nil || i >= len(at) {
					s.Fatalf("%s: no element %s", ref, name)
				}
				v = at[i]
			}
		}
		if v == nil {
			s.Fatalf("nobody said %s", ref)
		}
		if _, isObject := v.(map[string]any); !isObject {
			return fmt.Sprint(v)
		}

		object, err := json.Marshal(v)
		if err != nil {
			s.Fatal(err)
		}

		return string(object)
	})
}

// ask sends a step and returns the question with its answer.
func (s *story) ask(n *node, st *step) *answers.Exchange {
	s.Helper()
	q := st.Exchange
	q.Path, q.Body = s.resolve(q.Path), json.RawMessage(s.resolve(string(q.Body)))
	got, err := n.Send(s.Context(), &q)
	if err != nil {
		s.Fatal(err)
	}
	if st.until != "" && !strings.Contains(string(got.Answer), st.until) {
		eventually(s.T, st.until+" in "+q.Path, func() bool {
			got, err = n.Send(s.Context(), &q)
			return err == nil && strings.Contains(string(got.Answer), st.until)
		})
	}
	if refused := got.Status >= http.StatusBadRequest; refused != st.refused {
		s.Fatalf("%d %s: %s %s %s", got.Status, got.Answer, q.Method, q.Path, q.Body)
	}
	s.said.Write(got.Answer)
	if st.name != "" {
		var v any
		if err := json.Unmarshal(got.Answer, &v); err != nil {
			s.Fatalf("%s: %v", got.Answer, err)
		}
		s.named[st.name] = v
	}
	return got
}

// settle waits for the job that an answer names, if it names one.
func settle(t *testing.T, n *node, answer []byte) {
	t.Helper()
	var accepted struct {
		ID string `json:"async_action_id"`
	}
	if json.Unmarshal(answer, &accepted) != nil || accepted.ID == "" {
		return
	}
	eventually(t, "the job "+accepted.ID, func() bool {
		got, err := n.Send(t.Context(), &answers.Exchange{Method: http.MethodGet, Path: "/v1/async-actions/" + accepted.ID})
		if err != nil {
			t.Fatal(err)
		}
		var job wire.AsyncAction
		if err := json.Unmarshal(got.Answer, &job); err != nil {
			t.Fatal(err)
		}
		return job.Status == wire.AsyncDone || job.Status == wire.AsyncFailed
	})
}

// viewed waits until lists have everything.
func viewed(t *testing.T, n *node) {
	t.Helper()
	eventually(t, "the views", func() bool {
		for _, s := range n.engine.Services().Status().Shards {
			if s.ViewSeq < s.Records {
				return false
			}
		}
		return true
	})
}
