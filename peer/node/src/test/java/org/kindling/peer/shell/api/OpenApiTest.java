package org.kindling.peer.shell.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import io.swagger.v3.parser.core.models.SwaggerParseResult;
import org.junit.jupiter.api.Test;

/** Other tools can read the description of the API. */
final class OpenApiTest {
    @Test
    void theCommonParserReadsItWithoutMessages() {
        String yaml = ApiDescription.resource("openapi.yaml");
        ParseOptions options = new ParseOptions();
        options.setResolve(true);

        SwaggerParseResult result = new OpenAPIV3Parser().readContents(yaml, null, options);

        assertThat(result.getMessages()).isEmpty();
        assertThat(result.getOpenAPI().getPaths())
                .hasSameSizeAs(new ApiDescription(yaml)
                        .operations().stream()
                                .map(operation -> operation.split(" ", 2)[1])
                                .distinct()
                                .toList());
        assertThat(yaml).as("YAML 1.2 has no merge keys").doesNotContain("<<:");
    }
}
