// Empty on purpose. The types of @exodus/bytes refer to Node's, which would make Node's globals visible to all of core.
// core/tsconfig.json sends that reference here instead.
