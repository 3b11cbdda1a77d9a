package io.mobula.python.serve;

import static io.mobula.serve.ErrorLog.assertOnlyLogged;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.python.Python;
import io.mobula.python.PythonModel;
import io.mobula.serve.ErrorLog;
import io.mobula.serve.ServeException;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Python methods with path parameters, whole requests, and their own status and headers. */
@Timeout(120)
@ExtendWith(ErrorLog.class)
class PythonRequestsTest extends ServingFixture {
    private static final Path CODE = Path.of("src/test/resources/serving");
    private static final String FILE = """
            python: {interpreter: python3}
            deployments:
              notes:
                python: "notes:Notes"
                get:
                  /notes/{id}: get
                  /header: header
                post:
                  /files/{name}: upload
                  /plain: kind
                  /scaled: scaled
                  /twice: twice
                post-batched:
                  /batch/{shard}: created
                  /kinds: kinds
                route:
                  PUT /notes/{id}: put
                  DELETE /notes/{id}: remove
                  POST /act/{id}: act
                  POST /typed: kind
                  /app/{rest...}: anything
                route-stream:
                  GET /lines/{count}: lines
            """;

    @BeforeAll
    void deploy(@TempDir Path folder) throws IOException {
        Files.copy(CODE.resolve("notes.py"), folder.resolve("notes.py"));
        assertEquals(
                "0 Deployed notes, version 1.\n",
                command("deploy", Files.writeString(folder.resolve("serve.yaml"), FILE)));
    }

    private HttpRequest.Builder request(String methodAndPath, String body) {
        String[] parts = methodAndPath.split(" ", 2);
        return at(parts[1]).method(parts[0], HttpRequest.BodyPublishers.ofString(body));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET /notes/7?tag=a&tag=b        | ''      | 200 {"id":7,"tags":["a"]}
            GET /notes/seven                | ''      | 400 {"error":"Parameter \\"id\\" does not fit
            GET /notes/7?id=8               | ''      | 400 {"error":"The path gives \\"id\\" a value
            GET /notes/7?other=1            | ''      | 400 {"error":"Parameter \\"other\\" is unknown
            PUT /notes/7?other=1            | {"a":1} | 201 [7,{"a":1},"ada"]
            PUT /notes/7                    | {"a":   | 400 {"error":"
            PUT /notes/7?dry=true           | {"id":7} | 200 "dry"
            DELETE /notes/7                 | ''      | 204
            DELETE /notes/7                 | {"a":1} | 400 {"error":"This route reads no body
            PATCH /app/%E6%97%A5/a%2Fb?x=%C3%A4&x= | [1] | 200 ["PATCH","日/a/b",{"x":["ä",""]},[1],null]
            GET /notes/7                    | {"top":2} | 400 {"error":"This route reads no body
            POST /act/7?force=true          | ''      | 200 [7,true]
            POST /act/7                     | {"force":false} | 400 {"error":"The body does not fit
            PATCH /app/a                    | NaN     | 400 {"error":"The body is not JSON
            POST /typed                     | {"id":1,"tags":[]} | 200 "Note"
            POST /typed                     | {"id":1} | 400 {"error":"Field \\"tags\\" is missing
            POST /plain                     | {"id":1,"tags":[]} | 200 "Note"
            POST /scaled?scale=10           | [2]     | 200 [20.0]
            POST /scaled                    | ["2"]   | 400 {"error":"Field \\"[0]\\" does not fit
            POST /twice                     | 2.5     | 200 5.0
            POST /twice?size=2              | ''      | 200 4.0
            POST /twice?size=2              | 3       | 400 {"error":"Parameter \\"size\\" is the body
            POST /kinds                     | {"id":1,"tags":[]} | 200 "Note"
            POST /kinds                     | {"id":1} | 400 {"error":"Field \\"tags\\" is missing
            POST /kinds?top=2               | {"id":1,"tags":[]} | 400 {"error":"Parameter \\"top\\" cannot be set
            PUT /notes/7                    | {"id":8} | 400 {"error":"The path gives \\"id\\" a value
            POST /batch/1                   | 5       | 201 5
            GET /header?name=X-A&value=b    | ''      | 200 "a,b"
            GET /header?name=Content-Type&value=text/csv | '' | 200 a,b
            GET /header?name=X-A&value=a%0Ab | ''     | 500 The value of the header X-A has the character U+000A
            GET /header?name=Connection&value=close | '' | 500 Only the listener sets
            GET /lines/0                    | ''      | 404 {"error":"none"}
            """)
    void eachParameterHasItsSource(String request, String body, String start) {
        String answer = send(request(request, body).header("X-User", "ada")).join();
        if (start.startsWith("500 ")) assertOnlyLogged(start.substring(4), answer);
        else assertTrue(answer.startsWith(start), answer);
    }

    @Test
    void formsHeadersAndRawStreamsPass() throws Exception {
        assertEquals(
                "200 [\"a b\",\"hi\"]",
                post("/files/a%20b", "application/x-www-form-urlencoded", "note=hi")
                        .join());
        HttpResponse<String> put =
                http.send(request("PUT /notes/7", "1").build(), HttpResponse.BodyHandlers.ofString());
        assertEquals(List.of("a=1", "b=2"), put.headers().allValues("Set-Cookie"));
        assertEquals(List.of("/notes/7"), put.headers().allValues("Location"));
        assertEquals(List.of("application/json"), put.headers().allValues("Content-Type"));
        assertEquals("206 a\na\n", get("/lines/2"));
    }

    @Test
    void theDocumentFollowsTheAnnotations() {
        JsonNode paths = JsonMapper.shared()
                .readTree(get("/-/openapi/notes.json").substring(4))
                .path("paths");
        JsonNode get = paths.at("/~1notes~1{id}/get");
        assertEquals("Returns one note.", get.path("description").asString());
        assertEquals(
                "[{'name':'id','in':'path','schema':{'type':'integer'},'required':true},"
                        + "{'name':'tag','in':'query','schema':{'type':'array','items':{'type':'string'}},'required':false},"
                        + "{'name':'top','in':'query','schema':{'type':'integer'},'required':false}]",
                get.path("parameters").toString().replace('"', '\''));
        assertEquals(
                "integer",
                get.at("/responses/200/content/application~1json/schema/properties/id/type")
                        .asString());
        assertTrue(paths.at("/~1files~1{name}/post/requestBody/content").has("multipart/form-data"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PUT /x | two_bodies | A request cannot fill the parameter second
            /x     | remove     | needs a parameter of type WebRequest
            ''     | act        | must take one argument
            """)
    void aMethodThatDoesNotFitItsRouteFailsTheDeploy(String route, String method, String message) {
        var notes = Python.project(CODE, "python3").service("notes:Notes");
        var service = route.isEmpty() ? notes.postBatched("/x", method) : notes.route(route, method);
        String failure = assertThrows(
                        ServeException.class, () -> service.deploy(serve.deployment("misfit", PythonModel.class)))
                .getMessage();
        assertTrue(failure.contains(message), failure);
    }
}
