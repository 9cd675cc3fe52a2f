// Imports a shell script as text, like the bundle does.
const asModule = (text) => ({ code: `export default ${JSON.stringify(text)}` })

export default { process: asModule, processAsync: async (text) => asModule(text) }
