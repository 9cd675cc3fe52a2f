/** The newest Node.js that GitHub's runner offers to an action. The command shares the actions' bundle. */
export const ACTIONS_NODE = 24

export const target = `node${ACTIONS_NODE}`

/** Scripts and workflows are imported as text. */
export const textLoaders = { '.sh': 'text', '.py': 'text', '.yml': 'text' }
