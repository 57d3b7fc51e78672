package client

import (
	"context"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// Project reads the project that the key belongs to.
func (c *Client) Project(ctx context.Context) (*wire.Project, error) {
	return get[wire.Project](ctx, c, readCall("project"))
}

// Projects lists the projects that the key can access. An ADMIN key of the default project can
// access all.
func (c *Client) Projects(ctx context.Context) (*wire.List[wire.ManagedProject], error) {
	q := readCall()
	q.path = managedProjects
	return get[wire.List[wire.ManagedProject]](ctx, c, q)
}

// CreateProject creates a project. Its first ADMIN key is returned only once.
func (c *Client) CreateProject(ctx context.Context, req *wire.ManagedProjectPut, opts ...Option) (*wire.ManagedProject, error) {
	q := writeCall(http.MethodPost, opts)
	q.path = managedProjects
	return send[wire.ManagedProject](ctx, c, q, req)
}

const managedProjects = "/management/v1/projects"

// UpdateProject changes settings of the project. Needs the role ADMIN.
func (c *Client) UpdateProject(ctx context.Context, req *wire.ProjectUpdate, opts ...Option) (*wire.Project, error) {
	return send[wire.Project](ctx, c, writeCall(http.MethodPut, opts, "project"), req)
}
