const {recommended} = require('@eslint/js').configs;

module.exports = [
  recommended,
  // A script is inserted into a page and shares its names with it; the type checker finds those that do not exist.
  {
    files: ['**/*.js'],
    languageOptions: {sourceType: 'script'},
    rules: {'no-undef': 'off', 'no-unused-vars': ['error', {vars: 'local'}]}
  },
  {
    files: ['shared-protocol/web/**/*.js', 'deploy/examples/*.js'],
    languageOptions: {sourceType: 'module'},
    rules: {
      'no-unused-vars': ['error', {vars: 'all'}],
      eqeqeq: 'error',
      'max-len': ['error', 120],
      // The window has these names, so the type checker misses a local one that is gone.
      'no-restricted-globals': ['error', 'status', 'name', 'length', 'event', 'top', 'origin', 'open', 'close']
    }
  }
];
