// Lets the type checker see the fields of messages; see kindling/schema.js.
declare var TYPED_MESSAGES: true;
