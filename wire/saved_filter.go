package wire

// SavedFilter is a named filter for a console list. Scrip extension.
type SavedFilter struct {
	ID   string `json:"id"`
	Name string `json:"name"`
	// List is the page, such as "codes", and Query its query string.
	List   string `json:"list"`
	Query  string `json:"query"`
	Shared bool   `json:"shared"` // visible to the whole project
	Mine   bool   `json:"mine"`
	Object string `json:"object"` // saved_filter
}

// SavedFilterPut is the body of PUT /staff/v1/filters. One of the same name is replaced.
type SavedFilterPut struct {
	// Project is the project ID. It defaults to the first project.
	Project string `json:"project,omitempty" max:"255"`
	Name    string `json:"name" max:"100"`
	List    string `json:"list" max:"50"`
	Query   string `json:"query,omitempty" max:"2000"`
	Shared  bool   `json:"shared,omitempty"`
}
