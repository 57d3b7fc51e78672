package discount

import (
	"maps"
	"slices"
	"strings"
)

// Message is a localized decline message.
type Message struct {
	Text string            `json:"message"`  // fallback
	In   map[string]string `json:"messages"` // by language tag, such as de or pt-BR
}

func (m *Message) isEmpty() bool { return m.Text == "" && len(m.In) == 0 }

// For returns the message in the first available language, falling back from pt-BR to pt.
func (m *Message) For(languages []string) string {
	for _, wanted := range languages {
		for {
			for _, tag := range slices.Sorted(maps.Keys(m.In)) {
				if strings.EqualFold(tag, wanted) {
					return m.In[tag]
				}
			}
			at := strings.LastIndexByte(wanted, '-')
			if at < 0 {
				break
			}
			wanted = wanted[:at]
		}
	}
	if m.Text == "" && len(m.In) > 0 {
		return m.In[slices.Sorted(maps.Keys(m.In))[0]]
	}
	return m.Text
}

func (m *Message) check(field string) error {
	bytes := len(m.Text)
	for _, tag := range slices.Sorted(maps.Keys(m.In)) {
		if tag == "" || len(tag) > languageTagBytesMax || m.In[tag] == "" {
			return badRule(field+".messages", "must map language tags, such as de or pt-BR, to messages")
		}
		bytes = max(bytes, len(m.In[tag]))
	}
	if bytes > ruleMessageBytesMax || len(m.In) > ruleLanguagesMax {
		return badRule(field+".message", "has too many languages, or more than 1024 bytes")
	}
	return nil
}
